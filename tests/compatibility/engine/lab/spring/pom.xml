<?xml version="1.0" encoding="UTF-8"?>
<!-- A Spring Boot application with tests, some of which must fail. ../libraries.py runs it, with Boot 3 too. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>shop</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-kafka</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>samsa</groupId><artifactId>junit-samsa</artifactId><version>0.1.0</version><scope>test</scope></dependency>
  </dependencies>
</project>
