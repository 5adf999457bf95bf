# Rules for Prometheus's JMX exporter that publish what Samsa's charts read of an Apache Kafka broker:
#   KAFKA_OPTS=-javaagent:jmx_prometheus_javaagent.jar=9404:jmx-exporter.yml
lowercaseOutputName: true
includeObjectNames:
  - "kafka.server:type=BrokerTopicMetrics,*"
  - "kafka.server:type=KafkaRequestHandlerPool,*"
  - "kafka.network:type=RequestMetrics,name=TotalTimeMs,*"
  - "kafka.controller:type=KafkaController,name=ActiveControllerCount"
rules:
  - pattern: 'kafka\.server<type=BrokerTopicMetrics, name=(BytesIn|BytesOut|MessagesIn)PerSec, topic=([^,>]+)><>Count:'
    name: kafka_server_brokertopicmetrics_$1_total
    type: COUNTER
    labels:
      topic: "$2"
  - pattern: 'kafka\.server<type=BrokerTopicMetrics, name=(BytesIn|BytesOut|MessagesIn)PerSec><>Count:'
    name: kafka_server_brokertopicmetrics_$1_total
    type: COUNTER
  - pattern: 'kafka\.network<type=RequestMetrics, name=TotalTimeMs, request=(Produce|FetchConsumer)><>(50|99)thPercentile:'
    name: kafka_network_requestmetrics_totaltimems
    type: GAUGE
    labels:
      request: "$1"
      quantile: "0.$2"
  # The nanoseconds that an average handler has been idle. Their rate says more than the mean since the start does.
  - pattern: 'kafka\.server<type=KafkaRequestHandlerPool, name=RequestHandlerAvgIdlePercent><>Count:'
    name: kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_total
    type: COUNTER
  # It lets Samsa notice that a selector matches several clusters.
  - pattern: 'kafka\.controller<type=KafkaController, name=ActiveControllerCount><>Value:'
    name: kafka_controller_kafkacontroller_activecontrollercount
    type: GAUGE
