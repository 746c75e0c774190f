// This target depends on both programs, so that one `swift build` makes them side by side. `--product` takes only one.
