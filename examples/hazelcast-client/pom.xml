<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>examples</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>example-hazelcast-client</artifactId>
  <name>Throughline example: an unchanged Hazelcast client</name>

  <properties>
    <main.class>com.example.customers.Customers</main.class>
  </properties>

  <dependencies>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
  </dependencies>

  <build>
    <finalName>customers</finalName>
    <plugins>
      <plugin><artifactId>maven-jar-plugin</artifactId></plugin>
      <plugin><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
