<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>torture</artifactId>
  <name>Throughline torture</name>
  <description>Clients under real faults, and a checker of what they saw.</description>

  <properties>
    <!-- Searches of millions of states, for which the second compiler pays. -->
    <tests.compiler/>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-cli</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-client</artifactId></dependency>
    <!-- For sabotage, in tests only. -->
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>9.10.1</version><scope>test</scope></dependency>
  </dependencies>
</project>
