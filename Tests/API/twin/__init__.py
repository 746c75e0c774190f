"""A plain, slow twin of the server: it keeps dictionaries, and sorts them for each question."""
