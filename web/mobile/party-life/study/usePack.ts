import { useEffect } from 'react'
import { getPack, getPartFile } from '#contract/party-life/study'
import { callForFile, type Problem } from '../../../shared/client.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { filesOf, loadPartFile, type Pack, savePack, type StoredPack } from './store.ts'
import { useStoredPacks } from './useStoredPacks.ts'

interface PackState extends Omit<ReturnType<typeof useStoredPacks>, 'packs'> {
  data: Pack | undefined
  error: Problem | null
  refetch: () => unknown
  stored: StoredPack | undefined
  /** The server has a newer version than the download. */
  isOutdated: boolean
  /** Returns a file of the course from the device, or undefined if it is not downloaded. */
  findFile: (id: string) => Promise<Blob | undefined>
  /** Returns a file from the device, or else from the server. */
  loadFile: (id: string) => Promise<Blob>
}

/** Returns a course from the server, or its download while the server cannot be reached. A withdrawn course is deleted from the device. */
export function usePack(packId: string): PackState {
  const { accountId } = useSession().me
  const { packs, again, drop } = useStoredPacks()
  const { data: latest, error, refetch } = useOperation(getPack, { params: { packId } })
  const stored = packs?.find(({ pack }) => pack.id === packId)
  const isGone = error?.code === 'NOT_FOUND'
  useEffect(() => {
    if (isGone && stored !== undefined) void drop(packId)
  }, [isGone, stored, drop, packId])
  // A film's captions can change without a new version of the course.
  useEffect(() => {
    if (stored === undefined || latest?.version !== stored.pack.version) return
    const parts = stored.pack.parts.map((part, n) => ({ ...part, captions: latest.parts[n]?.captions ?? part.captions }))
    if (JSON.stringify(parts) !== JSON.stringify(stored.pack.parts))
      savePack(accountId, { ...stored.pack, parts }, stored.waits).then(again, () => {})
  }, [accountId, stored, latest, again])
  const data = isGone ? undefined : (latest ?? stored?.pack)
  const findFile = async (id: string) => {
    const file = data && filesOf(data).find((each) => each.id === id)
    return file && loadPartFile(accountId, packId, file)
  }
  return {
    data,
    error,
    refetch,
    stored,
    again,
    drop,
    isOutdated: stored !== undefined && latest !== undefined && stored.pack.version !== latest.version,
    findFile,
    loadFile: async (partId) => (await findFile(partId)) ?? callForFile(getPartFile, { params: { packId, partId } }),
  }
}
