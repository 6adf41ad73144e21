<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.metastore</groupId>
  <artifactId>metastore-released-classes</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>Compares the jars that src/test/tools/java-api.sh has collected</description>

  <build>
    <directory>${jars}</directory>
    <plugins>
      <plugin>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
        <version>0.27.0</version>
        <configuration>
          <parameter>
            <skipPomModules>false</skipPomModules>
            <onlyModified>true</onlyModified>
            <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
            <!-- Those of gRPC, jetcd and Quarkus. -->
            <ignoreMissingClasses>true</ignoreMissingClasses>
            <skipHtmlReport>true</skipHtmlReport>
            <skipMarkdownReport>true</skipMarkdownReport>
            <skipXmlReport>true</skipXmlReport>
          </parameter>
        </configuration>
        <executions>
          <execution>
            <id>client</id>
            <phase>validate</phase>
            <goals><goal>cmp</goal></goals>
            <configuration>
              <oldVersion><file><path>${jars}/released/client.jar</path></file></oldVersion>
              <newVersion><file><path>${jars}/built/client.jar</path></file></newVersion>
              <parameter>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
              </parameter>
            </configuration>
          </execution>
          <execution>
            <id>runtime</id>
            <phase>validate</phase>
            <goals><goal>cmp</goal></goals>
            <configuration>
              <oldVersion><file><path>${jars}/released/runtime.jar</path></file></oldVersion>
              <newVersion><file><path>${jars}/built/runtime.jar</path></file></newVersion>
              <parameter>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                <excludes><exclude>io.metastore.quarkus.MetaStoreConfig*</exclude></excludes>
              </parameter>
            </configuration>
          </execution>
          <!-- A new key is a new method of an interface, but only Quarkus implements it. So these two check binaries only. -->
          <execution>
            <id>configuration</id>
            <phase>validate</phase>
            <goals><goal>cmp</goal></goals>
            <configuration>
              <oldVersion><file><path>${jars}/released/runtime.jar</path></file></oldVersion>
              <newVersion><file><path>${jars}/built/runtime.jar</path></file></newVersion>
            </configuration>
          </execution>
          <execution>
            <id>deployment</id>
            <phase>validate</phase>
            <goals><goal>cmp</goal></goals>
            <configuration>
              <oldVersion><file><path>${jars}/released/deployment.jar</path></file></oldVersion>
              <newVersion><file><path>${jars}/built/deployment.jar</path></file></newVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
