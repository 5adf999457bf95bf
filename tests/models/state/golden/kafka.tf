# Terraform resources for the provider Mongey/kafka, exported by Samsa. On a cluster that does not have them yet,
# remove the import blocks.
#
# Terraform asks for these variables, whose values Samsa does not know or does not export:
#   - sasl_username
#   - sasl_password
#   - password_shop
#
# The provider block has no certificates or tokens. Add those that the cluster needs.
#
# These topics are left out, because their settings could not be read:
#   - hidden
#
# The provider cannot express these ACLs, so they are left out:
#   - Allow User:shop CreateTokens on User User:other
#
# Quotas have no import block, because not every release of the provider can import them. Applying them sets the same
# values again.
#
# The provider cannot express these quotas, so they are left out:
#   - controller_mutation_rate of user shop with client-id batch
#
# The provider has no resource for schemas, so these subjects are left out:
#   - money
#   - shop.orders-value
#
# The schema registry's compatibility level, BACKWARD, is left out.
#
# The provider has no resource for connectors, so these are left out:
#   - Old Sink
#   - archive
#
# These broker settings are left out, because they belong to the cluster's own resource:
#   - log.cleaner.threads

terraform {
  required_version = ">= 1.11"

  required_providers {
    kafka = {
      source = "Mongey/kafka"
    }
  }
}

variable "sasl_username" {
  type = string
}

variable "sasl_password" {
  type      = string
  sensitive = true
}

variable "password_shop" {
  type      = string
  sensitive = true
}

provider "kafka" {
  bootstrap_servers = ["a.example:9093", "b.example:9093"]
  tls_enabled       = true
  sasl_mechanism    = "scram-sha512"
  sasl_username     = var.sasl_username
  sasl_password     = var.sasl_password
}

resource "kafka_topic" "_3d" {
  name               = "3d"
  partitions         = 1
  replication_factor = 3

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = kafka_topic._3d
  id = "3d"
}

resource "kafka_topic" "Orders_V1" {
  name               = "Orders_V1"
  partitions         = 1
  replication_factor = 2

  config = {
    "compression.gzip.level" = "4"
    "retention.ms"           = "90000"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = kafka_topic.Orders_V1
  id = "Orders_V1"
}

resource "kafka_topic" "shop_orders" {
  name               = "shop.orders"
  partitions         = 6
  replication_factor = 3

  config = {
    "cleanup.policy"            = "delete,compact"
    "max.compaction.lag.ms"     = "9223372036854775807"
    "min.cleanable.dirty.ratio" = "0.25"
    "min.insync.replicas"       = "2"
    "retention.ms"              = "604800000"
  }

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = kafka_topic.shop_orders
  id = "shop.orders"
}

resource "kafka_user_scram_credential" "shop_512" {
  username         = "shop"
  scram_mechanism  = "SCRAM-SHA-512"
  scram_iterations = 8192
  password_wo      = var.password_shop

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = kafka_user_scram_credential.shop_512
  id = "shop|SCRAM-SHA-512"
}

resource "kafka_acl" "CN_audit_deny_describeconfigs_cluster_10_0_0_1" {
  acl_principal                = "User:CN=audit"
  acl_host                     = "10.0.0.1"
  acl_operation                = "DescribeConfigs"
  acl_permission_type          = "Deny"
  resource_type                = "Cluster"
  resource_name                = "kafka-cluster"
  resource_pattern_type_filter = "Literal"
}

import {
  to = kafka_acl.CN_audit_deny_describeconfigs_cluster_10_0_0_1
  id = "User:CN=audit|10.0.0.1|DescribeConfigs|Deny|Cluster|kafka-cluster|Literal"
}

resource "kafka_acl" "Legacy_App_read_group_g-_x_y_" {
  acl_principal                = "User:Legacy_App"
  acl_host                     = "*"
  acl_operation                = "Read"
  acl_permission_type          = "Allow"
  resource_type                = "Group"
  resource_name                = "g-$${x}%%{y}\"\\"
  resource_pattern_type_filter = "Literal"
}

import {
  to = kafka_acl.Legacy_App_read_group_g-_x_y_
  id = "User:Legacy_App|*|Read|Allow|Group|g-$${x}%%{y}\"\\|Literal"
}

resource "kafka_acl" "shop_read_topic_shop__prefix" {
  acl_principal                = "User:shop"
  acl_host                     = "*"
  acl_operation                = "Read"
  acl_permission_type          = "Allow"
  resource_type                = "Topic"
  resource_name                = "shop."
  resource_pattern_type_filter = "Prefixed"
}

import {
  to = kafka_acl.shop_read_topic_shop__prefix
  id = "User:shop|*|Read|Allow|Topic|shop.|Prefixed"
}

resource "kafka_acl" "shop_write_topic_shop__prefix" {
  acl_principal                = "User:shop"
  acl_host                     = "*"
  acl_operation                = "Write"
  acl_permission_type          = "Allow"
  resource_type                = "Topic"
  resource_name                = "shop."
  resource_pattern_type_filter = "Prefixed"
}

import {
  to = kafka_acl.shop_write_topic_shop__prefix
  id = "User:shop|*|Write|Allow|Topic|shop.|Prefixed"
}

resource "kafka_acl" "shop_write_transactionalid_all" {
  acl_principal                = "User:shop"
  acl_host                     = "*"
  acl_operation                = "Write"
  acl_permission_type          = "Allow"
  resource_type                = "TransactionalID"
  resource_name                = "*"
  resource_pattern_type_filter = "Literal"
}

import {
  to = kafka_acl.shop_write_transactionalid_all
  id = "User:shop|*|Write|Allow|TransactionalID|*|Literal"
}

resource "kafka_quota" "user_shop" {
  entity_type = "user"
  entity_name = "shop"

  config = {
    "consumer_byte_rate" = 2097152
    "producer_byte_rate" = 1048576
    "request_percentage" = 12.5
  }
}

resource "kafka_quota" "default_client-id" {
  entity_type = "client-id"

  config = {
    "consumer_byte_rate" = 1000
  }
}
