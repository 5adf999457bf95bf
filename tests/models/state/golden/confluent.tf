# Terraform resources for the provider confluentinc/confluent, exported by Samsa. On a cluster that does not have them
# yet, remove the import blocks.
#
# Terraform asks for these variables, whose values Samsa does not know or does not export:
#   - kafka_rest_endpoint
#   - kafka_api_key
#   - kafka_api_secret
#   - cloud_api_key
#   - cloud_api_secret
#   - schema_registry_id
#   - schema_registry_rest_endpoint
#   - schema_registry_api_key
#   - schema_registry_api_secret
#   - archive_connection_password
#
# These topics are left out, because their settings could not be read:
#   - hidden
#
# Confluent Cloud always keeps 3 replicas, so the replication factor of these topics is left out:
#   - Orders_V1
#
# The provider cannot express these topic settings, so they are left out:
#   - compression.gzip.level=4 of Orders_V1
#   - min.cleanable.dirty.ratio=0.25 of shop.orders
#
# Confluent Cloud has no SCRAM users, so these are left out:
#   - shop
#
# The provider cannot express these denials. Without them, the other ACLs may allow more than they do now:
#   - Deny User:CN=audit DescribeConfigs on the cluster from 10.0.0.1
#
# The provider expects the IDs of service accounts, such as sa-abc123. Replace these principals:
#   - Legacy_App
#   - shop
#
# The provider cannot express these ACLs, so they are left out:
#   - Allow User:shop CreateTokens on User User:other
#
# The provider cannot express these quotas, so they are left out:
#   - request_percentage of user shop
#   - consumer_byte_rate of default client-id
#   - controller_mutation_rate of user shop with client-id batch
#
# These have no import block, because only the provider's API knows their IDs. If they exist there, import them before
# you apply, or Terraform tries to create them again:
#   - the quota of user shop
#
# A resource holds only the latest schema, so the earlier versions of these subjects are left out:
#   - money
#
# Confluent Cloud's connectors have classes and settings of their own, so review these:
#   - Old Sink
#   - archive
#
# These broker settings are left out, because they belong to the cluster's own resource:
#   - log.cleaner.threads

terraform {
  required_version = ">= 1.6"

  required_providers {
    confluent = {
      source = "confluentinc/confluent"
    }
  }
}

variable "kafka_id" {
  type    = string
  default = "events"
}

variable "kafka_rest_endpoint" {
  type = string
}

variable "kafka_api_key" {
  type      = string
  sensitive = true
}

variable "kafka_api_secret" {
  type      = string
  sensitive = true
}

variable "environment_id" {
  type    = string
  default = "acme"
}

variable "cloud_api_key" {
  type      = string
  sensitive = true
}

variable "cloud_api_secret" {
  type      = string
  sensitive = true
}

variable "schema_registry_id" {
  type = string
}

variable "schema_registry_rest_endpoint" {
  type = string
}

variable "schema_registry_api_key" {
  type      = string
  sensitive = true
}

variable "schema_registry_api_secret" {
  type      = string
  sensitive = true
}

variable "archive_connection_password" {
  type      = string
  sensitive = true
}

provider "confluent" {
  kafka_rest_endpoint           = var.kafka_rest_endpoint
  kafka_api_key                 = var.kafka_api_key
  kafka_api_secret              = var.kafka_api_secret
  cloud_api_key                 = var.cloud_api_key
  cloud_api_secret              = var.cloud_api_secret
  schema_registry_id            = var.schema_registry_id
  schema_registry_rest_endpoint = var.schema_registry_rest_endpoint
  schema_registry_api_key       = var.schema_registry_api_key
  schema_registry_api_secret    = var.schema_registry_api_secret
}

resource "confluent_kafka_topic" "_3d" {
  topic_name       = "3d"
  partitions_count = 1

  kafka_cluster {
    id = var.kafka_id
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = confluent_kafka_topic._3d
  id = "${var.kafka_id}/3d"
}

resource "confluent_kafka_topic" "Orders_V1" {
  topic_name       = "Orders_V1"
  partitions_count = 1

  kafka_cluster {
    id = var.kafka_id
  }

  config = {
    "retention.ms" = "90000"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = confluent_kafka_topic.Orders_V1
  id = "${var.kafka_id}/Orders_V1"
}

resource "confluent_kafka_topic" "shop_orders" {
  topic_name       = "shop.orders"
  partitions_count = 6

  kafka_cluster {
    id = var.kafka_id
  }

  config = {
    "cleanup.policy"        = "delete,compact"
    "max.compaction.lag.ms" = "9223372036854775807"
    "min.insync.replicas"   = "2"
    "retention.ms"          = "604800000"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = confluent_kafka_topic.shop_orders
  id = "${var.kafka_id}/shop.orders"
}

resource "confluent_kafka_acl" "Legacy_App_read_group_g-_x_y_" {
  resource_type = "GROUP"
  resource_name = "g-$${x}%%{y}\"\\"
  pattern_type  = "LITERAL"
  principal     = "User:Legacy_App"
  host          = "*"
  operation     = "READ"
  permission    = "ALLOW"

  kafka_cluster {
    id = var.kafka_id
  }
}

import {
  to = confluent_kafka_acl.Legacy_App_read_group_g-_x_y_
  id = "${var.kafka_id}/GROUP#g-$${x}%%{y}\"\\#LITERAL#User:Legacy_App#*#READ#ALLOW"
}

resource "confluent_kafka_acl" "shop_read_topic_shop__prefix" {
  resource_type = "TOPIC"
  resource_name = "shop."
  pattern_type  = "PREFIXED"
  principal     = "User:shop"
  host          = "*"
  operation     = "READ"
  permission    = "ALLOW"

  kafka_cluster {
    id = var.kafka_id
  }
}

import {
  to = confluent_kafka_acl.shop_read_topic_shop__prefix
  id = "${var.kafka_id}/TOPIC#shop.#PREFIXED#User:shop#*#READ#ALLOW"
}

resource "confluent_kafka_acl" "shop_write_topic_shop__prefix" {
  resource_type = "TOPIC"
  resource_name = "shop."
  pattern_type  = "PREFIXED"
  principal     = "User:shop"
  host          = "*"
  operation     = "WRITE"
  permission    = "ALLOW"

  kafka_cluster {
    id = var.kafka_id
  }
}

import {
  to = confluent_kafka_acl.shop_write_topic_shop__prefix
  id = "${var.kafka_id}/TOPIC#shop.#PREFIXED#User:shop#*#WRITE#ALLOW"
}

resource "confluent_kafka_acl" "shop_write_transactionalid_all" {
  resource_type = "TRANSACTIONAL_ID"
  resource_name = "*"
  pattern_type  = "LITERAL"
  principal     = "User:shop"
  host          = "*"
  operation     = "WRITE"
  permission    = "ALLOW"

  kafka_cluster {
    id = var.kafka_id
  }
}

import {
  to = confluent_kafka_acl.shop_write_transactionalid_all
  id = "${var.kafka_id}/TRANSACTIONAL_ID#*#LITERAL#User:shop#*#WRITE#ALLOW"
}

resource "confluent_kafka_client_quota" "user_shop" {
  display_name = "user shop"
  principals   = ["shop"]

  throughput {
    ingress_byte_rate = "1048576"
    egress_byte_rate  = "2097152"
  }

  kafka_cluster {
    id = var.kafka_id
  }

  environment {
    id = var.environment_id
  }
}

resource "confluent_schema_registry_cluster_config" "global" {
  compatibility_level = "BACKWARD"
}

import {
  to = confluent_schema_registry_cluster_config.global
  id = var.schema_registry_id
}

resource "confluent_schema" "money" {
  subject_name = "money"
  format       = "PROTOBUF"
  schema       = "syntax = \"proto3\";\nmessage Money {}\n"

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = confluent_schema.money
  id = "${var.schema_registry_id}/money/latest"
}

resource "confluent_subject_config" "money" {
  subject_name        = "money"
  compatibility_level = "FULL"
}

import {
  to = confluent_subject_config.money
  id = "${var.schema_registry_id}/money"
}

resource "confluent_schema" "shop_orders-value" {
  subject_name = "shop.orders-value"
  format       = "PROTOBUF"
  schema       = "import \"money.proto\";\n"

  schema_reference {
    name         = "money.proto"
    subject_name = "money"
    version      = 7
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = confluent_schema.shop_orders-value
  id = "${var.schema_registry_id}/shop.orders-value/latest"
}

resource "confluent_connector" "Old_Sink" {
  environment {
    id = var.environment_id
  }

  kafka_cluster {
    id = var.kafka_id
  }

  config_nonsensitive = {
    "connector.class" = "FileStreamSink"
    "name"            = "Old Sink"
  }

  config_sensitive = {}

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = confluent_connector.Old_Sink
  id = "${var.environment_id}/${var.kafka_id}/Old Sink"
}

resource "confluent_connector" "archive" {
  status = "PAUSED"

  environment {
    id = var.environment_id
  }

  kafka_cluster {
    id = var.kafka_id
  }

  config_nonsensitive = {
    "connector.class"   = "JdbcSink"
    "name"              = "archive"
    "table.name.format" = "$${topic}"
    "tasks.max"         = "2"
  }

  config_sensitive = {
    "connection.password" = var.archive_connection_password
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = confluent_connector.archive
  id = "${var.environment_id}/${var.kafka_id}/archive"
}
