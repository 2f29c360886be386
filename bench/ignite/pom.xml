<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>bench-ignite</artifactId>
  <name>Throughline bench: Ignite</name>
  <description>Apache Ignite as a peer of ./grid bench. bench-peers puts it where that looks for it.</description>

  <properties>
    <!-- The newest of version 2 of which all parts could be had. -->
    <ignite.version>2.18.0</ignite.version>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>bench</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ignite</groupId><artifactId>ignite-core</artifactId><version>${ignite.version}</version></dependency>
  </dependencies>

  <build>
    <finalName>bench-ignite</finalName>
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
