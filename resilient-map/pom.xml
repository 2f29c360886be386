<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>resilient-map</artifactId>
  <name>Throughline resilient map</name>
  <description>The resilient map for Java: a short wait for the cache, then the shard itself. It has nothing that only members need.</description>

  <properties>
    <module.internal>false</module.internal>
    <bundle.contents>io.throughline:grid-core,org.postgresql,com.zaxxer,com.github.ben-manes.caffeine,com.fasterxml.jackson.core,com.fasterxml.jackson.dataformat,org.yaml,io.github.resilience4j</bundle.contents>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-core</artifactId></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><scope>provided</scope></dependency>
    <!-- Annotations that the driver's classes carry; the compiler warns where it can't find them. -->
    <dependency><groupId>org.checkerframework</groupId><artifactId>checker-qual</artifactId><version>${checker-qual.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-circuitbreaker</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
