# Where the tests think their images come from: should a node lack one, it asks nobody but itself.
promoterE2eRegistry: localhost/e2e-test-images
gcRegistry: localhost
