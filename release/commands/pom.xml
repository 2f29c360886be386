<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>commands</artifactId>
  <packaging>pom</packaging>
  <name>Throughline commands</name>
  <description>What ./grid runs: the modules that have commands and all that they use, in target/lib.</description>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>bench</artifactId></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>torture</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- CompatibilityTest is in this module because all public classes and commands are on its class path. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><id>tests</id><goals><goal>testCompile</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions><execution><id>tests</id><goals><goal>test</goal></goals></execution></executions>
      </plugin>
      <!-- Jars only, so that class data sharing can be used. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
