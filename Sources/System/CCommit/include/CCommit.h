// The commit that the program was built from.
#ifndef LAUREL_CCOMMIT_H
#define LAUREL_CCOMMIT_H

/// Empty unless .ci/stamp has written it into the linked program.
const char *stamped_commit(void);

#endif
