<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>examples</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>example-tests</artifactId>
  <name>Throughline examples: tests</name>
  <description>Runs the Java examples against real grids.</description>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>example-existing-table</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>example-hazelcast-client</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>example-plain-jvm</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>example-spring-boot</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- This only makes Maven build the example first. On this class path, Spring Security would lock the notes application too. -->
    <dependency>
      <groupId>io.throughline</groupId><artifactId>example-spring-session</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-members</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <!-- The fixtures of a whole grid and of a single server, which are not built where tests are left out. -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
