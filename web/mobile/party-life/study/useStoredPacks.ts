/** Hooks for stored study packs and their downloads. */
import { useCallback, useEffect, useState, useSyncExternalStore } from 'react'
import { useSession } from '../../../shared/session.tsx'
import { today } from '../../ui/days.ts'
import { type Download, getDownload, fetchPack, clearDownload, loadDownloadState, subscribe } from './downloads.ts'
import { isUnmetered, onNetworkChange } from './network.ts'
import { deleteStoredPack, type StoredPack, listStoredPacks } from './store.ts'

/** Returns a pack's download state, or undefined if no download has started. */
export const useDownload = (packId: string): Download | undefined => useSyncExternalStore(subscribe, () => getDownload(packId))

/** Starts downloads that waited for Wi-Fi, and resumes interrupted ones unless the connection is metered. */
async function resumeDownloads(accountId: string): Promise<void> {
  for (const { pack, waits } of await listStoredPacks(accountId)) {
    const canResume = getDownload(pack.id)?.state === 'CUT' && isUnmetered() !== false
    if ((waits && isUnmetered() === true) || canResume) await fetchPack(accountId, pack.id)
  }
}

/** Returns this account's stored packs. Call `again` to reload them when a download starts or ends. */
export function useStoredPacks(): { packs: StoredPack[] | undefined; again: () => void; drop: (packId: string) => Promise<void> } {
  const { me } = useSession()
  const { accountId } = me
  const [packs, setPacks] = useState<StoredPack[]>()
  const again = useCallback(() => {
    const read = async () => {
      const found = await listStoredPacks(accountId)
      await Promise.all(found.filter(({ waits }) => !waits).map(({ pack }) => loadDownloadState(accountId, pack)))
      setPacks(found)
    }
    void read()
  }, [accountId])
  useEffect(again, [again])
  useEffect(
    () =>
      onNetworkChange(() => {
        void resumeDownloads(accountId).then(again)
      }),
    [accountId, again],
  )
  const drop = async (packId: string) => {
    clearDownload(packId)
    await deleteStoredPack(accountId, packId)
    again()
  }
  return { packs, again, drop }
}

/**
 * Returns the downloads that have not expired, and deletes those that the server no longer offers.
 * @param offered every pack that it offers, if that is known
 */
export function useCurrentDownloads(offered: readonly { id: string }[] | undefined): StoredPack[] {
  const { packs = [], drop } = useStoredPacks()
  const goneId = packs.find(({ pack }) => offered?.every(({ id }) => id !== pack.id))?.pack.id
  useEffect(() => {
    if (goneId !== undefined) void drop(goneId)
  }, [goneId, drop])
  return packs.filter(({ pack }) => pack.expiresOn === null || pack.expiresOn >= today())
}
