/** The phone app's own client and sync code, which phone.ts bundles and starts once for each simulated start of the app. */
export { call, callForFile } from '../../../web/shared/client.ts'
export { EncryptedStore } from '../../../web/shared/offline/encryptedStore.ts'
export { startOffline } from '../../../web/shared/offline/offline.ts'
export { startAccountSync } from '../../../web/shared/offline/syncLoop.ts'
export { getSyncState } from '../../../web/shared/offline/syncState.ts'
export { isReachable } from '../../../web/shared/request.ts'
