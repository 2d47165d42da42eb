/** Whether the browser keeps this site's data. Otherwise Safari deletes it after seven days without a visit, and others when space is short. */

/** Asks the browser to keep the data. An app on an iPhone's home screen is exempt from the seven days without asking. */
export async function requestPersistentStorage(): Promise<boolean> {
  const isGranted = await navigator.storage?.persist?.().catch(() => false)
  return isGranted || (navigator as { standalone?: boolean }).standalone === true
}
