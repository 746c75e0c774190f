"""A coverage-guided fuzzer for a whole node: sequences of valid requests with extreme values, then a replay of the log."""
