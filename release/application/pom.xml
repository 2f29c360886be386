<?xml version="1.0" encoding="UTF-8"?>
<!-- An application without Spring, for ../test-application. It has old versions of the libraries that Throughline bundles or shares. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>

  <properties>
    <hazelcast.version>5.7.0</hazelcast.version>
    <slf4j.version>1.7.15</slf4j.version>
    <micrometer.version>1.1.0</micrometer.version>
  </properties>

  <dependencies>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
    <!-- Flyway brings Jackson 2.15. -->
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>9.22.3</version></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>5.0.1</version></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.4</version></dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>with-throughline</id>
      <activation><property><name>library</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>${library}</artifactId><version>${throughline.version}</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
