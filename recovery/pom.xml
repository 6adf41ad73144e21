<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.metastore</groupId>
    <artifactId>metastore-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metastore-recovery</artifactId>
  <name>MetaStore recovery</name>
  <description>The continuous backup, the follower, moves of tenants, S3, and their commands</description>

  <properties>
    <!-- Tests that do not run need not be compiled. -->
    <maven.test.skip>${skipUnitTests}</maven.test.skip>
    <tests.processes>1C</tests.processes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.metastore</groupId>
      <artifactId>metastore-store</artifactId>
    </dependency>
    <dependency>
      <groupId>io.metastore</groupId>
      <artifactId>metastore-cli</artifactId>
    </dependency>
    <dependency>
      <!-- Backups in S3, for the tools alone (docs/adr/0023). -->
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
    </dependency>
    <!-- The SDK loads these by name, for roles, web identities and SSO. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sso</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>ssooidc</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- Encrypts continuous backups. Members do not load it (docs/adr/0058). -->
      <groupId>com.google.crypto.tink</groupId>
      <artifactId>tink</artifactId>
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
    <dependency>
      <groupId>org.jboss.logmanager</groupId>
      <artifactId>jboss-logmanager</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>../common/src/fixtures/resources</directory>
      </testResource>
      <testResource>
        <directory>../store/src/fixtures/resources</directory>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <configuration>
          <sources combine.children="append">
            <source>../cli/src/fixtures/java</source>
            <source>../recovery/src/fixtures/java</source>
          </sources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
