<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>grid-cli</artifactId>
  <name>Throughline command line</name>
  <description>The ./grid command.</description>

  <properties>
    <!-- These tests stop and start grids on the usual ports, which another module's grid would take meanwhile (.ci/test-modules.py). -->
    <tests.apart>clients/python torture bench examples/tests docker/tests release</tests.apart>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-members</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-admin</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- Annotations that the driver's classes carry; the compiler warns where it can't find them. -->
    <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>${checker-qual.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- For the members that run from this class path. -->
    <dependency><groupId>javax.cache</groupId><artifactId>cache-api</artifactId><version>${jcache.version}</version><scope>runtime</scope></dependency>
  </dependencies>

  <profiles>
    <!-- The fixtures of other modules, which are not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <!-- The launcher, for the tests of the torture. -->
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>fixture</id>
                <goals><goal>test-jar</goal></goals>
                <configuration>
                  <includes><include>io/throughline/cli/fixture/*</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- The last community edition with counters, for MovingInTest. -->
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>other-hazelcast</id>
                <phase>process-test-resources</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifactItems>
                    <artifactItem><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>5.4.0</version><outputDirectory>${project.build.directory}/other-hazelcast</outputDirectory></artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
