/** Describes the differences between two versions of an item, for the approver and the change history. */
import type { LocalizedText } from '#rules'
import type { Item } from './item.ts'
import {
  type ItemElement,
  getSectionEntries,
  describeItemEntry,
  flagFormat,
  toSingleLine,
  getItemEntryName,
  type ItemSection,
  itemSectionNames,
  itemSections,
  formatItemElement,
} from './itemElements.ts'

function describeElementChange(element: ItemElement, before: object, after: object): LocalizedText[] {
  const { head, kind } = element
  const [previous, current] = [before, after]
    .map((entry) => formatItemElement(entry, element))
    .map((formatted) => formatted && toSingleLine(formatted))
  if (previous?.zh === current?.zh && previous?.en === current?.en) return []
  if (kind === flagFormat) return [{ zh: `${head.zh}改为“${current ? '是' : '否'}”`, en: `${head.en}: now ${current ? 'yes' : 'no'}` }]
  if (previous === undefined) return [{ zh: `新增${head.zh}“${current?.zh}”`, en: `${head.en}: set to “${current?.en}”` }]
  if (current === undefined) return [{ zh: `删除${head.zh}（原为“${previous.zh}”）`, en: `${head.en}: removed (was “${previous.en}”)` }]
  const zh =
    previous.zh === current.zh ? `${head.zh}的英文由“${previous.en}”改为“${current.en}”` : `${head.zh}由“${previous.zh}”改为“${current.zh}”`
  const en =
    previous.en === current.en
      ? `${head.en} in Chinese: from “${previous.zh}” to “${current.zh}”`
      : `${head.en}: from “${previous.en}” to “${current.en}”`
  return [{ zh, en }]
}

function describeListChanges(part: ItemSection, before: Item, after: Item): LocalizedText[] {
  const { name: list, elements } = itemSections[part]
  const keyed = (item: Item) => new Map(getSectionEntries(item, part).map((entry) => [formatItemElement(entry, elements[0])?.zh, entry]))
  const [previous, current] = [keyed(before), keyed(after)]
  const entryLabel = (entry: object) => ({
    zh: `${list.zh}“${getItemEntryName(entry, part).zh}”`,
    en: `${list.en} “${getItemEntryName(entry, part).en}”`,
  })
  const removed = [...previous].flatMap(([key, entry]) =>
    current.has(key) ? [] : { zh: `删除${entryLabel(entry).zh}`, en: `${entryLabel(entry).en} is removed` },
  )
  const addedOrChanged = [...current].flatMap(([key, entry]) => {
    const old = previous.get(key)
    if (old !== undefined) {
      const changes = elements.flatMap((element) => describeElementChange(element, old, entry))
      return changes.map(({ zh, en }) => ({ zh: `${entryLabel(old).zh}：${zh}`, en: `${entryLabel(old).en}: ${en}` }))
    }
    const details = describeItemEntry(entry, part, after)
    const [zh, en] = [details.map((one) => one.zh).join('，'), details.map((one) => one.en).join(', ')]
    return { zh: `增加${entryLabel(entry).zh}${zh && `（${zh}）`}`, en: `${entryLabel(entry).en} is added${en && ` (${en})`}` }
  })
  const order = (these: typeof previous, those: typeof previous) => [...these.keys()].filter((key) => those.has(key)).join('\n')
  const moved = order(previous, current) === order(current, previous) ? [] : [{ zh: `调整${list.zh}顺序`, en: `${list.en}s reordered` }]
  return [...removed, ...addedOrChanged, ...moved]
}

/** Returns one sentence per difference, or an empty list if the content is equal. Ignores the version number and start date. */
export const describeItemChanges = (before: Item, after: Item): LocalizedText[] =>
  itemSectionNames.flatMap((part) =>
    part === 'item'
      ? itemSections.item.elements.flatMap((element) => describeElementChange(element, before, after))
      : describeListChanges(part, before, after),
  )

/** Describes the content of a new item, in the same format. */
export const describeNewItem = (item: Item): LocalizedText[] => [
  ...describeItemEntry(item, 'item', item).map(toSingleLine),
  ...describeItemChanges({ ...item, conditions: [], situations: {}, papers: [], questions: {} }, item),
]
