/** Queries of the media library. They are repeated while an upload or a transcoding is in progress. */
import { useEffect } from 'react'
import type { z } from 'zod'
import { type Asset, type AssetRow, getAsset, listAssets } from '#contract/media/library'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'

export type AssetSummary = z.output<typeof AssetRow>
export type AssetDetail = z.output<typeof Asset>

/** The path parameters of an asset's operations. */
export const paramsOf = ({ organisationId, id }: AssetSummary): { organisationId: string; assetId: string } => ({
  organisationId,
  assetId: id,
})

const pollMilliseconds = 2000

const isInProgress = ({ state }: AssetSummary): boolean => state === 'UPLOADING' || state === 'QUEUED' || state === 'TRANSCODING'

function usePolling(refetch: (options: { cancelRefetch: false }) => unknown, isActive: boolean): void {
  useEffect(() => {
    if (!isActive) return undefined
    const timer = setInterval(() => document.hidden || refetch({ cancelRefetch: false }), pollMilliseconds)
    return () => clearInterval(timer)
  }, [refetch, isActive])
}

export function useAssets(
  organisationId: string,
  filters: { q?: string | undefined; kind?: AssetSummary['kind'] & string; state?: AssetSummary['state'] },
): ReturnType<typeof usePagedOperation<typeof listAssets>> {
  const request = usePagedOperation(listAssets, { params: { organisationId }, query: { ...filters, limit: 20 } })
  usePolling(request.refetch, request.data?.items.some(isInProgress) === true)
  return request
}

export function useAsset(organisationId: string, assetId: string): ReturnType<typeof useOperation<typeof getAsset>> {
  const request = useOperation(getAsset, { params: { organisationId, assetId } })
  usePolling(request.refetch, request.data !== undefined && isInProgress(request.data))
  return request
}
