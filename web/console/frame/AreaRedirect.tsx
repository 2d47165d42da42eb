import type { ReactElement } from 'react'
import { Redirect } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { Empty } from '../../shared/states.tsx'
import { areas } from '../ui/areas.ts'
import { entryPath } from '../ui/menu.ts'
import { getPage } from '../ui/navigation.ts'
import { useMenu } from '../ui/useMenu.ts'

/** Opens the post's first page of a work area, or says that it has none. @param scope id of the selected organisation */
export function AreaRedirect({ name, scope }: { name: string; scope: string }): ReactElement {
  const t = useT()
  const area = areas[name as keyof typeof areas]
  const entry = useMenu()
    .groups.flatMap(({ entries }) => entries)
    .find(({ pages: [first] }) => getPage(first).area === area)
  return entry ? <Redirect to={entryPath(entry, scope)} replace /> : <Empty text={t('console.noDomain')} />
}
