/** Renders the archive catalogue (干部人事档案目录), the first sheet of a personnel folder. */
import { paperClasses } from '#contract/intranet/dossier'
import { centred, fonts, note, PdfDocument } from '#modules/portal/papers'
import type { Paper } from './papers.ts'

export async function catalogueAsPdf(name: string, papers: readonly Paper[], watermark: string, at: Date): Promise<Buffer> {
  const pdf = new PdfDocument(await fonts(), { title: '干部人事档案目录', foot: watermark, at })
  pdf.title('干部人事档案目录')
  pdf.centred(`${name}　共 ${papers.length} 份 ${papers.reduce((sum, { pages }) => sum + pages, 0)} 页`, note)
  pdf.gap(8)
  const rows = paperClasses.flatMap((paperClass) => [
    [{ text: paperClasses.words[paperClass].zh, bold: true }],
    ...papers
      .filter((paper) => paper.class === paperClass)
      .map(({ title, formedOn, pages, isCopy, source }, i) => [
        centred(String(i + 1)),
        { text: title },
        centred(formedOn.replaceAll('-', '.')),
        centred(String(pages)),
        { text: [isCopy ? '复印件' : '', source].filter(Boolean).join('，') },
      ]),
  ])
  pdf.table([9, 41, 19, 10, 21], rows, { head: ['序号', '材料名称', '形成时间', '页数', '备注'].map((text) => centred(text, true)) })
  return pdf.finish()
}
