"""Kafka clusters for tests. `Cluster` also works without pytest."""
from .cluster import CheckupWarning, Cluster, SamsaError

__all__ = ["CheckupWarning", "Cluster", "SamsaError"]
