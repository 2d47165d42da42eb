import { useEffect, useState } from 'react'

/** Downloads a file and returns its object URL. Undefined while loading and after a failure. */
export function useFileUrl(fileId: string, fetch: (fileId: string) => Promise<File>): string | undefined {
  const [address, setAddress] = useState<string>()
  useEffect(() => {
    let objectUrl: string | undefined
    let isUnmounted = false
    const show = async () => {
      const file = await fetch(fileId)
      if (isUnmounted) return
      objectUrl = URL.createObjectURL(file)
      setAddress(objectUrl)
    }
    show().catch(() => {})
    return () => {
      isUnmounted = true
      if (objectUrl !== undefined) URL.revokeObjectURL(objectUrl)
    }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- fetched once for each file
  }, [fileId])
  return address
}
