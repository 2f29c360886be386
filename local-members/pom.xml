<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>local-members</artifactId>
  <name>Throughline local members</name>
  <description>Members as processes on this machine, and a network between them that can be split.</description>

  <!-- It depends neither on mapstore nor on grid-member, whose tests use it. Whoever starts a member provides the member's class path. -->
  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>
