<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.metastore</groupId>
    <artifactId>metastore-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>metastore-operator</artifactId>
  <name>MetaStore operator</name>
  <description>Runs MetaStore clusters in Kubernetes</description>

  <properties>
    <jib.skip>false</jib.skip>
    <!-- The tags of the tests that need a Kubernetes. They run with the profile kubernetes. -->
    <operator.without>none(),first-steps,cert-manager,released-operator</operator.without>
    <kube.programs />
    <etcd.binary />
    <quarkus-operator-sdk.version>7.7.3</quarkus-operator-sdk.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.metastore</groupId>
      <artifactId>metastore-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkiverse.operatorsdk</groupId>
      <artifactId>quarkus-operator-sdk</artifactId>
      <!-- Without its BOM, which would replace the versions of the parent POM. -->
      <version>${quarkus-operator-sdk.version}</version>
      <exclusions>
        <exclusion>
          <!-- Manifests are written by hand: deploy/kustomize. -->
          <groupId>io.quarkiverse.operatorsdk</groupId>
          <artifactId>quarkus-operator-sdk-helm</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- What the schema of the resources says beyond types. -->
      <groupId>io.fabric8</groupId>
      <artifactId>generator-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-smallrye-health</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
    </dependency>
    <dependency>
      <!-- Issues certificates, which Java cannot (docs/adr/0030). -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>com.cronutils</groupId>
      <artifactId>cron-utils</artifactId>
    </dependency>

    <dependency>
      <!-- Compares the committed CRD with the classes. -->
      <groupId>io.fabric8</groupId>
      <artifactId>crd-generator-api-v2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <testExcludes>
            <!-- This fixture needs the module common. -->
            <exclude>io/metastore/address/**</exclude>
          </testExcludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
        <extensions>true</extensions>
        <executions>
          <execution>
            <goals>
              <goal>build</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- They would inspect each test class for Quarkus' annotations, which no unit test has. -->
          <classpathDependencyExcludes>
            <exclude>io.quarkus:quarkus-junit</exclude>
            <exclude>io.quarkus:quarkus-junit-config</exclude>
          </classpathDependencyExcludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <excludedGroups>${operator.without}</excludedGroups>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
            <!-- No test may find the cluster of whoever runs it. -->
            <kubernetes.auth.tryKubeConfig>false</kubernetes.auth.tryKubeConfig>
            <kubernetes.auth.tryServiceAccount>false</kubernetes.auth.tryServiceAccount>
            <tests.full>${tests.full}</tests.full>
            <kube.programs>${kube.programs}</kube.programs>
            <etcd.binary>${etcd.binary}</etcd.binary>
            <operator.jar>${project.build.directory}/quarkus-app/quarkus-run.jar</operator.jar>
            <member.jar>${project.basedir}/../service/target/quarkus-app/quarkus-run.jar</member.jar>
            <kube.logs>${project.build.directory}/kube-logs</kube.logs>
          </systemPropertyVariables>
          <redirectTestOutputToFile>false</redirectTestOutputToFile>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Against a real API server and controller manager, with real members for pods:
           -Pkubernetes -Dkube.programs=<directory> -Detcd.binary=<path> -De2e.release=<directory>;
           the service must be packaged. -->
      <id>kubernetes</id>
      <properties>
        <operator.without>wiring</operator.without>
        <!-- All of OperatorIT; -De2e.tags selects others. -->
        <e2e.tags>none(),first-steps</e2e.tags>
      </properties>
      <dependencies>
        <dependency>
          <!-- Orders the reactor: the tests run what the service module packages. -->
          <groupId>io.metastore</groupId>
          <artifactId>metastore-service</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <groups>${e2e.tags}</groups>
              <!-- These tests start the packaged operator, and no Quarkus of their own. -->
              <excludes>
                <exclude>**/WiringIT*</exclude>
              </excludes>
              <classpathDependencyExcludes>
                <exclude>io.quarkus:quarkus-junit</exclude>
                <exclude>io.quarkus:quarkus-junit-config</exclude>
              </classpathDependencyExcludes>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>kubernetes-programs</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireFilesExist>
                      <files>
                        <file>${kube.programs}/kube-apiserver</file>
                        <file>${kube.programs}/kube-controller-manager</file>
                        <file>${kube.programs}/kubectl</file>
                        <file>${etcd.binary}</file>
                      </files>
                      <message>The profile kubernetes needs -Dkube.programs and -Detcd.binary</message>
                    </requireFilesExist>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
