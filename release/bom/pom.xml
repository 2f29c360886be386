<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Without the parent, whose versions of everything else an application would import as well. -->
  <groupId>io.throughline</groupId>
  <artifactId>throughline-bom</artifactId>
  <version>0.7.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Throughline versions</name>
  <description>The versions of Throughline's libraries, and of the Hazelcast that they are made for, to be imported.</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.throughline</groupId><artifactId>resilient-map</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>throughline-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-tls</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>grid-locks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>5.7.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <!-- Else mvn spotless:apply knows no such plugin here. -->
        <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version></plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
