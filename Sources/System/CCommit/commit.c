#include "CCommit.h"

// .ci/stamp replaces this section, and knows its size. It isn't constant, so that no optimizer assumes the zeros.
__attribute__((section(".laurel_commit"), used)) static char commit[32] = {0};

const char *stamped_commit(void) { return commit; }
