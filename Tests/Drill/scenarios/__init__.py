"""One module for each subject. play.py finds them."""
