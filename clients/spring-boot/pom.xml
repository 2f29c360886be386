<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.throughline</groupId>
    <artifactId>throughline</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>throughline-spring-boot-starter</artifactId>
  <name>Throughline Spring Boot starter</name>
  <description>The grid in an application of Spring Boot 3.4.4 to 4: as a client or a member, with health, metrics and caches.</description>

  <properties>
    <module.internal>false</module.internal>
    <boot-3.version>3.5.16</boot-3.version>
    <boot-4.version>4.2.1</boot-4.version>
    <!-- Those that these versions of Boot choose. -->
    <spring-6.version>6.2.19</spring-6.version>
    <spring-7.version>7.1.1</spring-7.version>
    <kotlin.version>2.5.0</kotlin.version>
    <hibernate.version>7.4.17.Final</hibernate.version>
    <narayana.version>7.3.4.Final</narayana.version>
    <jboss-logging.version>3.6.3.Final</jboss-logging.version>
    <reactor.version>3.9.1</reactor.version>
    <!-- An old line with long-term support. The spares meet the application's own parts of Jackson, which may be newer but hardly older. -->
    <spare-jackson.version>2.18.13</spare-jackson.version>
  </properties>

  <dependencies>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-client</artifactId></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
    <!-- The application's, or else the spares below. -->
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId><scope>provided</scope></dependency>
    <!-- Boot's actuator names an older version for this part of Micrometer. -->
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-commons</artifactId><version>${micrometer.version}</version><scope>provided</scope></dependency>
    <!-- The application brings Boot, in its own version. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><version>${boot-3.version}</version><scope>provided</scope></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <version>${boot-4.version}</version>
      <scope>provided</scope>
      <!-- Its packages are Boot 4's alone; what it needs has the same names in 3.5. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast-spring</artifactId>
      <version>${hazelcast.version}</version>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-tx</artifactId><version>${spring-6.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-jdbc</artifactId><version>${spring-6.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><version>${spring-6.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>${hibernate.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><version>${narayana.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>${jboss-logging.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>${kotlin.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId><version>${reactor.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>grid-member</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <!-- spring-configuration-metadata.json, from which editors complete throughline.*. -->
            <path><groupId>org.springframework.boot</groupId><artifactId>spring-boot-configuration-processor</artifactId><version>${boot-3.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <!-- The jars that SpareJackson reads. Each has its licence notices inside. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>spare-jackson</id>
            <phase>generate-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${spare-jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${spare-jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${spare-jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId><version>${spare-jackson.version}</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><version>${spare-jackson.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.outputDirectory}/META-INF/throughline</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <classpathDependencyExcludes>
                <classpathDependencyExclude>org.springframework.boot:spring-boot-health</classpathDependencyExclude>
              </classpathDependencyExcludes>
            </configuration>
          </execution>
          <!-- The same tests once more. -->
          <execution>
            <id>boot-4</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <reportNameSuffix>boot-4</reportNameSuffix>
              <!-- Its jar names the libraries beside it, in their own versions, which Boot 4 would then get. -->
              <additionalClasspathElements>
                <additionalClasspathElement>${project.basedir}/../../grid-member/target/classes</additionalClasspathElement>
              </additionalClasspathElements>
              <classpathDependencyExcludes>
                <classpathDependencyExclude>io.throughline:grid-member</classpathDependencyExclude>
                <!-- What Boot 4 brings in versions of its own. -->
                <classpathDependencyExclude>org.springframework*:*</classpathDependencyExclude>
                <classpathDependencyExclude>io.micrometer:*</classpathDependencyExclude>
                <classpathDependencyExclude>org.slf4j:*</classpathDependencyExclude>
                <classpathDependencyExclude>org.apache.logging.log4j:*</classpathDependencyExclude>
                <classpathDependencyExclude>org.yaml:*</classpathDependencyExclude>
                <classpathDependencyExclude>jakarta.annotation:*</classpathDependencyExclude>
                <!-- Boot 4 has none of these, so the caches take the spares. -->
                <classpathDependencyExclude>com.fasterxml.jackson.datatype:*</classpathDependencyExclude>
              </classpathDependencyExcludes>
              <excludedGroups>whole-jackson,${tests.without}</excludedGroups>
              <additionalClasspathDependencies>
                <additionalClasspathDependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><version>${boot-4.version}</version></additionalClasspathDependency>
                <additionalClasspathDependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-hazelcast</artifactId><version>${boot-4.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></additionalClasspathDependency>
                <additionalClasspathDependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-cache</artifactId><version>${boot-4.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></additionalClasspathDependency>
                <additionalClasspathDependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><version>${spring-7.version}</version></additionalClasspathDependency>
              </additionalClasspathDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- local-postgres's test fixtures, which are not built where tests are left out (./grid). -->
    <profile>
      <id>fixture</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.throughline</groupId><artifactId>local-postgres</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
