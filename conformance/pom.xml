<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>conformance</artifactId>
  <name>Throughline conformance</name>
  <description>Runs Hazelcast's own client map tests and Guava's ConcurrentMap suite against a grid, and against stock members as the control.</description>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><scope>test</scope></dependency>
    <!-- This jar registers services and serializers in every member of the JVM, so no other module may have it. -->
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava-testlib</artifactId><version>33.8.0-jre</version><scope>test</scope></dependency>
    <!-- What both suites use. -->
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version><scope>test</scope></dependency>
    <!-- This only makes the suites run after the other tests of faults. They keep the cores busy, which would stretch those tests' stalls. -->
    <dependency>
      <groupId>io.throughline</groupId><artifactId>commands</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Our stand-ins for Hazelcast's factories have names that Surefire would take for those of tests. -->
          <includes><include>io/throughline/**/*Test.java</include></includes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- local-postgres's test fixtures, which are not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- The suites keep the cores busy, which would stretch the stalls of other modules' tests (.ci/test-modules.py). -->
    <profile>
      <id>faults</id>
      <properties>
        <tests.apart>*</tests.apart>
      </properties>
    </profile>
  </profiles>
</project>
