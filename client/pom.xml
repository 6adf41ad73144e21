<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.metastore</groupId>
    <artifactId>metastore-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metastore-client</artifactId>
  <name>MetaStore client</name>
  <description>Locks, elections, registrations and caches for Java, on MetaStore or etcd</description>

  <dependencies>
    <dependency>
      <groupId>io.metastore</groupId>
      <artifactId>metastore-api</artifactId>
    </dependency>
    <dependency>
      <!-- Any transport of gRPC will do; applications may exclude this one. -->
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- Reads the byte order mark of a PEM file. -->
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <dependency>
      <!-- For applications that use it anyway. -->
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The log manager the parent names is not on the class path of this module. -->
          <systemPropertyVariables combine.self="override" />
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
