<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- An application that knows nothing of Throughline's build. SpringApplicationsIT builds it before and after it has added the starter,
       and sets boot.version, throughline.version and the profiles. -->
  <groupId>shop</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>before</module>
    <module>after</module>
  </modules>

  <properties>
    <!-- One test builds this with a Spring Boot that cannot read newer classes. -->
    <maven.compiler.release>21</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The compiler leaves these out. -->
    <web.sources>shop/web/**</web.sources>
    <flyway.sources>db/**</flyway.sources>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${boot.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-cache</artifactId></dependency>
  </dependencies>

  <profiles>
    <!-- Without this profile the application has no Jackson, Flyway, HikariCP, driver or Micrometer. -->
    <profile>
      <id>web</id>
      <properties><web.sources>none</web.sources><flyway.sources>none</flyway.sources></properties>
      <dependencies>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId></dependency>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId></dependency>
        <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>
        <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
      </dependencies>
    </profile>
    <!-- Flyway has had a module for PostgreSQL since version 10. -->
    <profile>
      <id>flyway-10</id>
      <dependencies>
        <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId></dependency>
      </dependencies>
    </profile>
    <!-- Boot 4 runs Flyway only with this starter. -->
    <profile>
      <id>boot-4</id>
      <dependencies>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-flyway</artifactId></dependency>
      </dependencies>
    </profile>
    <!-- Many libraries bring this part of Jackson without the modules for dates and Optional. -->
    <profile>
      <id>databind</id>
      <dependencies>
        <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>old-databind</id>
      <dependencies>
        <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.13.5</version></dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <finalName>shop</finalName>
    <sourceDirectory>../src/java</sourceDirectory>
    <resources><resource><directory>../src/resources</directory></resource></resources>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration><excludes><exclude>${web.sources}</exclude><exclude>${flyway.sources}</exclude></excludes></configuration>
        </plugin>
        <plugin>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-maven-plugin</artifactId>
          <version>${boot.version}</version>
          <executions><execution><goals><goal>repackage</goal></goals></execution></executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
