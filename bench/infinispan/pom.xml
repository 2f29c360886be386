<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>bench-infinispan</artifactId>
  <name>Throughline bench: Infinispan</name>
  <description>Infinispan as a peer of ./grid bench. bench-peers puts it where that looks for it.</description>

  <properties>
    <!-- The newest of which all parts could be had. -->
    <infinispan.version>16.0.7</infinispan.version>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>bench</artifactId><scope>provided</scope></dependency>
    <!-- Annotations that its classes carry; the compiler warns where it can't find them. They can't be had in the same version. -->
    <dependency><groupId>org.infinispan</groupId><artifactId>infinispan-component-annotations</artifactId><version>16.0.9</version><scope>provided</scope></dependency>
    <dependency><groupId>org.infinispan</groupId><artifactId>infinispan-core</artifactId><version>${infinispan.version}</version></dependency>
    <dependency><groupId>org.infinispan</groupId><artifactId>infinispan-cachestore-sql</artifactId><version>${infinispan.version}</version></dependency>
    <dependency><groupId>org.infinispan</groupId><artifactId>infinispan-server-hotrod</artifactId><version>${infinispan.version}</version></dependency>
    <dependency><groupId>org.infinispan</groupId><artifactId>infinispan-client-hotrod</artifactId><version>${infinispan.version}</version></dependency>
  </dependencies>

  <build>
    <finalName>bench-infinispan</finalName>
    <plugins>
      <!-- What stands on the class path before the bench's own, all in target/peer. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/peer</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>peer</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/peer</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
