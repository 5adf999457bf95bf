"""Kafka clusters for tests. `Cluster` also works without pytest."""
from .cluster import CheckupWarning, Cluster, FaultWarning, SamsaError

__all__ = ["CheckupWarning", "Cluster", "FaultWarning", "SamsaError"]
