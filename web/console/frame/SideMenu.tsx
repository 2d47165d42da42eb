/** The two-level side menu. Its entries are links, so they also open in a new tab. */
import { Menu } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { entryPath, type MenuEntry } from '../ui/menu.ts'
import { useMenu } from '../ui/useMenu.ts'

const keyOf = ({ pages, view = '' }: MenuEntry): string => `${pages[0]}-${view}`

interface SideMenuProps {
  /** The id of the selected organisation, which the links preserve. */
  scope: string
  onChoose: () => void
}

export function SideMenu({ scope, onChoose }: SideMenuProps) {
  const t = useT()
  const { groups, current } = useMenu()
  const currentGroup = String(groups.find(({ entries }) => entries.some((entry) => entry === current))?.order)
  // One group is open at a time, and it follows the page.
  const [open, setOpen] = useState({ keys: [currentGroup], currentGroup })
  if (open.currentGroup !== currentGroup) setOpen({ keys: [currentGroup], currentGroup })
  const itemOf = (entry: MenuEntry) => {
    // The big screen is a separate app, so it needs a full page load.
    const Anchor = entry.pages[0] === 'screen' ? 'a' : Link
    const label = (
      <Anchor href={entryPath(entry, scope)} aria-current={entry === current ? 'page' : undefined}>
        {t(entry.title)}
      </Anchor>
    )
    return { key: keyOf(entry), label }
  }
  const items = groups.map(({ title, order, icon: Icon, entries }) => {
    const [first] = entries
    if (Icon === undefined || first === undefined) return null
    const icon = <Icon aria-hidden />
    // The tooltip shows what a closed group holds.
    const label = <span title={entries.map((entry) => t(entry.title)).join('\n')}>{t(title)}</span>
    return entries.length === 1 && first.title.zh === title.zh
      ? { ...itemOf(first), icon }
      : { key: String(order), icon, label, children: entries.map(itemOf) }
  })
  return (
    <nav className="rail" aria-label={t('console.areas')}>
      <Menu
        mode="inline"
        inlineIndent={18}
        // The menu never collapses to icons, and a hidden tooltip for each entry slows down every navigation.
        tooltip={false}
        items={items}
        selectedKeys={current ? [keyOf(current)] : []}
        openKeys={open.keys}
        onOpenChange={(keys) => setOpen({ keys: keys.slice(-1), currentGroup })}
        onClick={onChoose}
      />
    </nav>
  )
}
