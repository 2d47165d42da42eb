/** Downloads inside WeChat, 企业微信 and 钉钉, whose browsers cannot save a `blob:` address. */
import { createMyDownloadLink, createVisitorDownloadLink, downloadLinkMegabytes } from '#contract/administration/integrations'
import './administration/integrations/translations.ts'
import { call, Problem } from './client.ts'
import { loadLocal } from './device.ts'
import { translate } from './i18n.ts'

/** Uploads the file and opens a five-minute link to it. A failure is shown in an alert, because callers do not wait. */
export async function downloadByLink(file: File): Promise<void> {
  const operation = (loadLocal('account') ?? loadLocal('post')) === null ? createVisitorDownloadLink : createMyDownloadLink
  try {
    const { url } = await call(operation, { query: { name: file.name.slice(-200) || 'file' }, body: file })
    location.assign(url)
  } catch (error) {
    const megabytes = downloadLinkMegabytes[operation === createMyDownloadLink ? 'account' : 'visitor']
    alert(
      error instanceof Problem && error.code === 'TOO_LARGE' ? translate('integrations.tooLarge', { megabytes }) : (error as Error).message,
    )
  }
}
