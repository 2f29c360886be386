<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>grid-client</artifactId>
  <name>Throughline client</name>
  <description>The resilient map together with mapstore, for applications that may also embed a member. It has no classes, only the tests of both on a grid.</description>

  <properties>
    <module.internal>false</module.internal>
    <bundle.contents>io.throughline:resilient-map,io.github.resilience4j</bundle.contents>
    <bundle.documented>../resilient-map/target/resilient-map-${project.version}</bundle.documented>
  </properties>

  <dependencies>
    <!-- Builds that were written for 0.3.0 or earlier reach the class Throughline through this. -->
    <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><scope>provided</scope></dependency>
    <!-- src/bundle/pom.xml says why this is named here too. -->
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-members</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The jar of resilient-map brings the notices. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>licenses</id><configuration><skip>true</skip></configuration></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- grid-member's fixture of a whole grid, which isn't made where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
