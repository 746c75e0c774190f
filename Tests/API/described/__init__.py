"""Makes requests out of docs/openapi.yaml, and compares the answers with it."""
