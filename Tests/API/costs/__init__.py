"""Counts what the most common requests cost a real node: allocations, instructions and system calls."""
