"""Repeats every operation with fresh values, and compares what the node keeps with what the tenant pays for."""
