/** Describes the differences between two versions of an item, for the approver and the change history. */
import type { LocalizedText } from '#rules'
import type { Item } from './item.ts'
import { type Element, entriesOf, factsOf, flag, inOneLine, nameOf, type Part, partNames, parts, saidOf } from './itemElements.ts'

function changeOf(element: Element, before: object, after: object): LocalizedText[] {
  const { head, kind } = element
  const [was, is] = [before, after].map((entry) => saidOf(entry, element)).map((said) => said && inOneLine(said))
  if (was?.zh === is?.zh && was?.en === is?.en) return []
  if (kind === flag) return [{ zh: `${head.zh}改为“${is ? '是' : '否'}”`, en: `${head.en}: now ${is ? 'yes' : 'no'}` }]
  if (was === undefined) return [{ zh: `${head.zh}定为“${is?.zh}”（原来没有）`, en: `${head.en}: now “${is?.en}” (there was none)` }]
  if (is === undefined) return [{ zh: `不再有${head.zh}（原为“${was.zh}”）`, en: `${head.en}: none any more (it was “${was.en}”)` }]
  const zh = was.zh === is.zh ? `${head.zh}的英文由“${was.en}”改为“${is.en}”` : `${head.zh}由“${was.zh}”改为“${is.zh}”`
  const en = was.en === is.en ? `${head.en} in Chinese: from “${was.zh}” to “${is.zh}”` : `${head.en}: from “${was.en}” to “${is.en}”`
  return [{ zh, en }]
}

function changesOfList(part: Part, before: Item, after: Item): LocalizedText[] {
  const { name: list, elements } = parts[part]
  const keyed = (item: Item) => new Map(entriesOf(item, part).map((entry) => [saidOf(entry, elements[0])?.zh, entry]))
  const [was, is] = [keyed(before), keyed(after)]
  const called = (entry: object) => ({ zh: `${list.zh}“${nameOf(entry, part).zh}”`, en: `${list.en} “${nameOf(entry, part).en}”` })
  const gone = [...was].flatMap(([key, entry]) =>
    is.has(key) ? [] : { zh: `去掉${called(entry).zh}`, en: `${called(entry).en} is dropped` },
  )
  const others = [...is].flatMap(([key, entry]) => {
    const old = was.get(key)
    if (old !== undefined) {
      const changes = elements.flatMap((element) => changeOf(element, old, entry))
      return changes.map(({ zh, en }) => ({ zh: `${called(old).zh}：${zh}`, en: `${called(old).en}: ${en}` }))
    }
    const said = factsOf(entry, part, after)
    const [zh, en] = [said.map((one) => one.zh).join('，'), said.map((one) => one.en).join(', ')]
    return { zh: `增加${called(entry).zh}${zh && `（${zh}）`}`, en: `${called(entry).en} is added${en && ` (${en})`}` }
  })
  const order = (these: typeof was, those: typeof was) => [...these.keys()].filter((key) => those.has(key)).join('\n')
  const moved = order(was, is) === order(is, was) ? [] : [{ zh: `${list.zh}的顺序变了`, en: `${list.en}s stand in another order` }]
  return [...gone, ...others, ...moved]
}

/** Returns one sentence per difference, or an empty list if the content is equal. Ignores the version number and start date. */
export const differenceOf = (before: Item, after: Item): LocalizedText[] =>
  partNames.flatMap((part) =>
    part === 'item' ? parts.item.elements.flatMap((element) => changeOf(element, before, after)) : changesOfList(part, before, after),
  )

/** Describes the content of a new item, in the same format. */
export const additionOf = (item: Item): LocalizedText[] => [
  ...factsOf(item, 'item', item).map(inOneLine),
  ...differenceOf({ ...item, conditions: [], situations: {}, papers: [], questions: {} }, item),
]
