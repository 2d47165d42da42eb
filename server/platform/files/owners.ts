/** The owners of files that belong to no account. */

/** Owner of anonymous uploads. They have their own quota, so they cannot use up other users' space. */
export const anonymousOwner = 'ffffffff-ffff-4fff-bfff-ffffffffffff'
/** Owner of an anonymous upload once a record claims it. The file leaves the anonymous quota. */
export const claimedFileOwner = 'ffffffff-ffff-4fff-bfff-fffffffffffe'
/** Owner of files that the app generates. They get no holds: the module that made one deletes it. */
export const systemOwner = '00000000-0000-0000-0000-000000000000'
