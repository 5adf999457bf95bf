# Terraform resources for the provider aiven/aiven, exported by Samsa. On a cluster that does not have them yet,
# remove the import blocks.
#
# Terraform asks for these variables, whose values Samsa does not know or does not export:
#   - api_token
#   - archive_connection_password
#
# These topics are left out, because their settings could not be read:
#   - hidden
#
# The provider cannot express these topic settings, so they are left out:
#   - compression.gzip.level=4 of Orders_V1
#
# These have no import block, because only the provider's API knows their IDs. If they exist there, import them before
# you apply, or Terraform tries to create them again:
#   - Deny User:CN=audit DescribeConfigs on the cluster from 10.0.0.1
#   - Allow User:Legacy_App Read on Group g-${x}%{y}"\
#   - Allow User:shop Read on Topic shop.… (prefix)
#   - Allow User:shop Write on Topic shop.… (prefix)
#   - Allow User:shop Write on every TransactionalId
#   - Allow User:shop CreateTokens on User User:other
#
# The provider cannot express these quotas, so they are left out:
#   - controller_mutation_rate of user shop with client-id batch
#
# A resource holds only the latest schema, so the earlier versions of these subjects are left out:
#   - money
#
# These subjects are left out, because their schemas have references:
#   - shop.orders-value
#
# The provider cannot express that these connectors are paused or stopped:
#   - archive
#
# These broker settings are left out, because they belong to the cluster's own resource:
#   - log.cleaner.threads

terraform {
  required_version = ">= 1.6"

  required_providers {
    aiven = {
      source = "aiven/aiven"
    }
  }
}

variable "project" {
  type    = string
  default = "acme"
}

variable "service_name" {
  type    = string
  default = "events"
}

variable "api_token" {
  type      = string
  sensitive = true
}

variable "archive_connection_password" {
  type      = string
  sensitive = true
}

provider "aiven" {
  api_token = var.api_token
}

resource "aiven_kafka_topic" "_3d" {
  project      = var.project
  service_name = var.service_name
  topic_name   = "3d"
  partitions   = 1
  replication  = 3

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = aiven_kafka_topic._3d
  id = "${var.project}/${var.service_name}/3d"
}

resource "aiven_kafka_topic" "Orders_V1" {
  project      = var.project
  service_name = var.service_name
  topic_name   = "Orders_V1"
  partitions   = 1
  replication  = 2

  config {
    retention_ms = "90000"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = aiven_kafka_topic.Orders_V1
  id = "${var.project}/${var.service_name}/Orders_V1"
}

resource "aiven_kafka_topic" "shop_orders" {
  project      = var.project
  service_name = var.service_name
  topic_name   = "shop.orders"
  partitions   = 6
  replication  = 3

  config {
    cleanup_policy            = "compact,delete"
    max_compaction_lag_ms     = "9223372036854775807"
    min_cleanable_dirty_ratio = 0.25
    min_insync_replicas       = "2"
    retention_ms              = "604800000"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = aiven_kafka_topic.shop_orders
  id = "${var.project}/${var.service_name}/shop.orders"
}

resource "aiven_kafka_user" "shop" {
  project      = var.project
  service_name = var.service_name
  username     = "shop"

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = aiven_kafka_user.shop
  id = "${var.project}/${var.service_name}/shop"
}

resource "aiven_kafka_native_acl" "CN_audit_deny_describeconfigs_cluster_10_0_0_1" {
  project         = var.project
  service_name    = var.service_name
  resource_type   = "Cluster"
  resource_name   = "kafka-cluster"
  pattern_type    = "LITERAL"
  principal       = "User:CN=audit"
  host            = "10.0.0.1"
  operation       = "DescribeConfigs"
  permission_type = "DENY"
}

resource "aiven_kafka_native_acl" "Legacy_App_read_group_g-_x_y_" {
  project         = var.project
  service_name    = var.service_name
  resource_type   = "Group"
  resource_name   = "g-$${x}%%{y}\"\\"
  pattern_type    = "LITERAL"
  principal       = "User:Legacy_App"
  host            = "*"
  operation       = "Read"
  permission_type = "ALLOW"
}

resource "aiven_kafka_native_acl" "shop_read_topic_shop__prefix" {
  project         = var.project
  service_name    = var.service_name
  resource_type   = "Topic"
  resource_name   = "shop."
  pattern_type    = "PREFIXED"
  principal       = "User:shop"
  host            = "*"
  operation       = "Read"
  permission_type = "ALLOW"
}

resource "aiven_kafka_native_acl" "shop_write_topic_shop__prefix" {
  project         = var.project
  service_name    = var.service_name
  resource_type   = "Topic"
  resource_name   = "shop."
  pattern_type    = "PREFIXED"
  principal       = "User:shop"
  host            = "*"
  operation       = "Write"
  permission_type = "ALLOW"
}

resource "aiven_kafka_native_acl" "shop_write_transactionalid_all" {
  project         = var.project
  service_name    = var.service_name
  resource_type   = "TransactionalId"
  resource_name   = "*"
  pattern_type    = "LITERAL"
  principal       = "User:shop"
  host            = "*"
  operation       = "Write"
  permission_type = "ALLOW"
}

resource "aiven_kafka_native_acl" "shop_createtokens_user_User_other" {
  project         = var.project
  service_name    = var.service_name
  resource_type   = "User"
  resource_name   = "User:other"
  pattern_type    = "LITERAL"
  principal       = "User:shop"
  host            = "*"
  operation       = "CreateTokens"
  permission_type = "ALLOW"
}

resource "aiven_kafka_quota" "user_shop" {
  project            = var.project
  service_name       = var.service_name
  user               = "shop"
  consumer_byte_rate = 2097152
  producer_byte_rate = 1048576
  request_percentage = 12.5
}

import {
  to = aiven_kafka_quota.user_shop
  id = "${var.project}/${var.service_name}//shop"
}

resource "aiven_kafka_quota" "default_client-id" {
  project            = var.project
  service_name       = var.service_name
  client_id          = "default"
  consumer_byte_rate = 1000
}

import {
  to = aiven_kafka_quota.default_client-id
  id = "${var.project}/${var.service_name}/default/"
}

resource "aiven_kafka_schema_configuration" "global" {
  project             = var.project
  service_name        = var.service_name
  compatibility_level = "BACKWARD"
}

import {
  to = aiven_kafka_schema_configuration.global
  id = "${var.project}/${var.service_name}"
}

resource "aiven_kafka_schema" "money" {
  project             = var.project
  service_name        = var.service_name
  subject_name        = "money"
  schema_type         = "PROTOBUF"
  compatibility_level = "FULL"
  schema              = "syntax = \"proto3\";\nmessage Money {}\n"

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = aiven_kafka_schema.money
  id = "${var.project}/${var.service_name}/money"
}

resource "aiven_kafka_connector" "Old_Sink" {
  project        = var.project
  service_name   = var.service_name
  connector_name = "Old Sink"

  config = {
    "connector.class" = "FileStreamSink"
    "name"            = "Old Sink"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = aiven_kafka_connector.Old_Sink
  id = "${var.project}/${var.service_name}/Old Sink"
}

resource "aiven_kafka_connector" "archive" {
  project        = var.project
  service_name   = var.service_name
  connector_name = "archive"

  config = {
    "connection.password" = var.archive_connection_password
    "connector.class"     = "JdbcSink"
    "name"                = "archive"
    "table.name.format"   = "$${topic}"
    "tasks.max"           = "2"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = aiven_kafka_connector.archive
  id = "${var.project}/${var.service_name}/archive"
}
