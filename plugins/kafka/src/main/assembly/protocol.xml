<!-- Kafka's client library, of which the plugin uses the requests and answers. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>protocol</id>
  <formats><format>jar</format></formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <useProjectArtifact>false</useProjectArtifact>
      <includes><include>org.apache.kafka:kafka-clients</include></includes>
      <unpack>true</unpack>
      <unpackOptions>
        <includes>
          <include>org/apache/kafka/common/**</include>
          <include>org/apache/kafka/clients/admin/**</include>
          <include>**/LICENSE</include>
          <include>**/NOTICE</include>
        </includes>
        <excludes>
          <!-- The host takes no plugin that could end it. -->
          <exclude>**/utils/Exit*</exclude>
          <exclude>**/*JsonConverter*</exclude>
        </excludes>
      </unpackOptions>
    </dependencySet>
  </dependencySets>
</assembly>
