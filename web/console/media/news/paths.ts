/** Console addresses of 资讯管理. */
export const newsPath = '/making'

export const draftPath = (articleId: string): string => `${newsPath}?draft=${articleId}`

/** @param copyOf the article that a new draft starts from */
export const editorPath = (articleId: string, copyOf?: string): string =>
  `${newsPath}?edit=${articleId}${copyOf === undefined ? '' : `&copy=${copyOf}`}`
