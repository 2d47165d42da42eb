export const prepareQuestionFile = (content: Buffer): Promise<Buffer> => Promise.resolve(content)
