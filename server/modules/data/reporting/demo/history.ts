/** Demo history: a form for each committee and government office, and a request that is waiting for approval. */
import type { CellStyle } from 'hucre'
import { putRequest } from '#contract/data/reporting'
import type { Role } from '#contract/roles'
import { findPlaces } from '#modules/directory/agencies'
import { demoId, getDemoActor } from '#modules/directory/organisations'
import { assertNoTransaction, type Context, hashOf, loadHucre, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createForm } from '../forms.ts'
import { readForm } from '../readForm.ts'

const forms = {
  party: {
    title: '基层党建工作情况统计表',
    headings: '序号 单位 党支部数 党员总数 其中女党员 35岁以下党员 主题党日次数 参会率 走访困难群众户数 备注'.split(' '),
  },
  agency: {
    title: '便民服务工作情况统计表',
    headings: '序号 单位 受理件数 本月办结 本年累计办结 平均办理天数 少跑次数 节约办事成本（万元） 政策宣传场次 备注'.split(' '),
  },
}

async function drawForm({ title, headings }: typeof forms.party): Promise<Buffer> {
  assertNoTransaction('a workbook')
  const line = { style: 'thin' } as const
  const tableRow = (texts: readonly string[], bold: boolean) => {
    const style: CellStyle = {
      font: { bold },
      alignment: { horizontal: 'center', vertical: 'center', wrapText: true },
      border: { top: line, bottom: line, left: line, right: line },
    }
    return headings.map((_, n) => ({ value: texts[n] ?? null, style }))
  }
  const titleStyle: CellStyle = { font: { size: 18, bold: true }, alignment: { horizontal: 'center' } }
  const table = [tableRow(headings, true), tableRow([], false), tableRow(['', '合计'], true)]
  const bytes = await loadHucre().writeXlsx({
    sheets: [
      {
        name: '统计表',
        pageSetup: { orientation: 'landscape', fitToPage: true, fitToHeight: 0 },
        columns: headings.map((_, n) => ({ width: n === 1 ? 28 : 13 })),
        rows: [[{ value: title, style: titleStyle }], ['填报单位（盖章）：'], ...table, ['填表人：']],
        merges: [{ startRow: 0, startCol: 0, endRow: 0, endCol: headings.length - 1 }],
      },
    ],
  })
  return Buffer.from(bytes)
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const prepare = async (form: typeof forms.party) => ({
    name: `${form.title}.xlsx`,
    parsed: await readForm(await drawForm(form), 'form.xlsx'),
  })
  const [party, agency] = [await prepare(forms.party), await prepare(forms.agency)]
  const posts = await ctx.query(sql<{ nodeId: string; role: Role }>`
    select distinct on (p.node_id) p.node_id, p.role from identity.demo_person d join platform.account a on a.name = d.name join platform.post p on p.account_id = a.id
    where p.role in ('ORG_DEPARTMENT', 'COMMITTEE_ADMIN', 'AGENCY_HEAD') order by p.node_id, p.role`)
  const today = dayOf(ctx.now)
  for (const node of await findPlaces(
    ctx,
    posts.map(({ nodeId }) => nodeId),
  )) {
    const role = posts.find(({ nodeId }) => nodeId === node.id)?.role ?? 'COMMITTEE_ADMIN'
    const { name, parsed } = role === 'AGENCY_HEAD' ? agency : party
    const actor = await getDemoActor(ctx, services, node, role)
    const formId = demoId('report form', node.id)
    await actor.run(addDays(today, -9), (past) => createForm(past, node, formId, { name, sourceHash: hashOf(formId) }, parsed))
    if (node.parentId !== null || role === 'AGENCY_HEAD') continue
    const period = { from: `${today.slice(0, 4)}-01`, until: today.slice(0, 7) }
    const request = { formId, period, dueOn: addDays(today, 14), purpose: '用于年度基层党建工作总结。', minutes: 10 }
    await actor.run(ctx.now, (now) =>
      services.perform(now, putRequest, now.caller, { params: { requestId: demoId('figure request') }, body: request }),
    )
  }
}
