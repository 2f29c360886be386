<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>examples</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>example-plain-jvm</artifactId>
  <name>Throughline example: plain JVM</name>

  <properties>
    <main.class>io.throughline.examples.plain.PlainApplication</main.class>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>mapstore</artifactId></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
    <!-- hazelcast.yaml says slf4j, so something must be behind it. -->
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <finalName>example-plain-jvm</finalName>
    <plugins>
      <plugin><artifactId>maven-jar-plugin</artifactId></plugin>
      <plugin><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
