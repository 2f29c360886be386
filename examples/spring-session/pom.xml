<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>examples</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>example-spring-session</artifactId>
  <name>Throughline example: Spring Session</name>

  <properties>
    <main.class>com.example.visits.VisitsApplication</main.class>
    <spring-boot.version>3.5.16</spring-boot.version>
    <spring-session.version>3.5.7</spring-session.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Boot's starters name an older version for some parts of Micrometer. -->
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${micrometer.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId><version>${spring-boot.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-security</artifactId><version>${spring-boot.version}</version></dependency>
    <dependency><groupId>org.springframework.session</groupId><artifactId>spring-session-hazelcast</artifactId><version>${spring-session.version}</version></dependency>
  </dependencies>

  <build>
    <finalName>visits</finalName>
    <plugins>
      <plugin><artifactId>maven-jar-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Members deserialize sessions, so they need the classes of everything that a session holds. -->
          <execution>
            <id>member-jars</id>
            <phase>process-classes</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/member-jars</outputDirectory>
              <stripVersion>true</stripVersion>
              <includeArtifactIds>spring-session-core,spring-session-hazelcast,spring-security-core,spring-security-web,spring-security-crypto,spring-core,spring-jcl,tomcat-embed-core</includeArtifactIds>
            </configuration>
          </execution>
          <!-- The test starts the application with this class path. -->
          <execution>
            <id>class-path</id>
            <phase>process-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/class-path.txt</outputFile>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
