/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `verifyPartnerFile`. */
export { verifyPartnerFile as openSigned } from './exchange.ts'
/** @deprecated Use `listLongStays`. */
export { listLongStays as listSettled } from './longStays.ts'
/** @deprecated Use `grantGuestPosts`. */
export { grantGuestPosts as welcomeGuests } from './guestAccess.ts'
/** @deprecated Use `findOwnRegistration`. */
export { findOwnRegistration as ownRegistration } from './parties.ts'
/** @deprecated Use `registrationGuard`. */
export { registrationGuard as standing } from './parties.ts'
