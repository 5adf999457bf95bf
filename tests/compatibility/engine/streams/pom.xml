<?xml version="1.0" encoding="UTF-8"?>
<!-- The jars that check.py runs. It sets the version to that of KAFKA_HOME. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>samsa.tests</groupId>
  <artifactId>streams-groups</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties><kafka>4.3.1</kafka></properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka}</version></dependency>
  </dependencies>
</project>
