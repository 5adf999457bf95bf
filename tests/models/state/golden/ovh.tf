# Terraform resources for the provider ovh/ovh, exported by Samsa. On a cluster that does not have them yet, remove
# the import blocks.
#
# These topics are left out, because their settings could not be read:
#   - hidden
#
# These have no import block, because only the provider's API knows their IDs. If they exist there, import them before
# you apply, or Terraform tries to create them again:
#   - topic 3d
#   - topic Orders_V1
#
# The provider cannot express these topic settings, so they are left out:
#   - compression.gzip.level=4 of Orders_V1
#   - retention.ms=90000 of Orders_V1
#   - cleanup.policy=delete,compact of shop.orders
#   - max.compaction.lag.ms=9223372036854775807 of shop.orders
#   - min.cleanable.dirty.ratio=0.25 of shop.orders
#
# The provider cannot express these denials. Without them, the other ACLs may allow more than they do now:
#   - Deny User:CN=audit DescribeConfigs on the cluster from 10.0.0.1
#
# The provider cannot express these quotas, so they are left out:
#   - consumer_byte_rate of user shop
#   - producer_byte_rate of user shop
#   - request_percentage of user shop
#   - consumer_byte_rate of default client-id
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
  required_version = ">= 1.6"

  required_providers {
    ovh = {
      source = "ovh/ovh"
    }
  }
}

variable "service_name" {
  type    = string
  default = "acme"
}

variable "cluster_id" {
  type    = string
  default = "events"
}

provider "ovh" {}

resource "ovh_cloud_project_database_kafka_topic" "_3d" {
  service_name = var.service_name
  cluster_id   = var.cluster_id
  name         = "3d"
  partitions   = 1
  replication  = 3

  lifecycle {
    prevent_destroy = true
  }
}

resource "ovh_cloud_project_database_kafka_topic" "Orders_V1" {
  service_name = var.service_name
  cluster_id   = var.cluster_id
  name         = "Orders_V1"
  partitions   = 1
  replication  = 2

  lifecycle {
    prevent_destroy = true
  }
}

resource "ovh_cloud_project_database_kafka_topic" "shop_orders" {
  service_name        = var.service_name
  cluster_id          = var.cluster_id
  name                = "shop.orders"
  partitions          = 6
  replication         = 3
  min_insync_replicas = 2
  retention_hours     = 168

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = ovh_cloud_project_database_kafka_topic.shop_orders
  id = "${var.service_name}/${var.cluster_id}/t-17"
}

resource "ovh_cloud_project_database_user" "shop" {
  service_name = var.service_name
  cluster_id   = var.cluster_id
  engine       = "kafka"
  name         = "shop"

  lifecycle {
    prevent_destroy = true
  }
}

import {
  to = ovh_cloud_project_database_user.shop
  id = "${var.service_name}/kafka/${var.cluster_id}/u-4"
}

resource "ovh_cloud_project_database_kafka_acl" "shop_readwrite_shop_all" {
  service_name = var.service_name
  cluster_id   = var.cluster_id
  username     = "shop"
  topic        = "shop.*"
  permission   = "readwrite"
}

import {
  to = ovh_cloud_project_database_kafka_acl.shop_readwrite_shop_all
  id = "${var.service_name}/${var.cluster_id}/acl-1"
}
