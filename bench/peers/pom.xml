<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>bench-peers</artifactId>
  <packaging>pom</packaging>
  <name>Throughline bench peers</name>
  <description>The jars of peers that can't share Throughline's class path: a folder for each in target/peers, for ./grid bench.</description>

  <properties>
    <!-- The newest whose hazelcast-mapstore can be had; its members are Hazelcast 5.6 through and through. -->
    <generic.version>5.6.0</generic.version>
  </properties>

  <dependencies>
    <!-- Only so that they are built before. -->
    <dependency><groupId>io.throughline</groupId><artifactId>bench-ignite</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>bench-infinispan</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>generic</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/peers/generic</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${generic.version}</version></artifactItem>
                <artifactItem><groupId>com.hazelcast</groupId><artifactId>hazelcast-mapstore</artifactId><version>${generic.version}</version></artifactItem>
                <artifactItem><groupId>com.hazelcast</groupId><artifactId>hazelcast-sql</artifactId><version>${generic.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- These have code of their own, and in target/peer all that it takes. -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>ignite</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/peers/ignite</outputDirectory>
              <resources><resource><directory>../ignite/target/peer</directory></resource></resources>
            </configuration>
          </execution>
          <execution>
            <id>infinispan</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/peers/infinispan</outputDirectory>
              <resources><resource><directory>../infinispan/target/peer</directory></resource></resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
