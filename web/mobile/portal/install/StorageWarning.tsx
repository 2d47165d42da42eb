import { type ReactNode, useEffect, useState } from 'react'
import { Link } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { requestPersistentStorage } from '../../../shared/offline/persistence.ts'
import './translations.ts'

/** Shown beside unsent work if the browser may delete it. */
export function StorageWarning(): ReactNode {
  const t = useT()
  const [isPersistent, setPersistent] = useState(true)
  useEffect(() => void requestPersistentStorage().then(setPersistent), [])
  if (isPersistent) return null
  return (
    <div className="card">
      <p className="wait">{t('install.storageWarning')}</p>
      <Link href="/install" className="button outline small">
        {t('install.title')}
      </Link>
    </div>
  )
}
