import { z } from 'zod';
import { Body, Schemas } from '../types';
import { withPull } from './pulls';
import { created, ok } from './responses';
import { pageOf, pageQuery, Routes } from './routes';

type Comment = Pick<Schemas['issue-comment'], 'id' | 'body'>;

const commentBody = z.strictObject({
  body: z.string(),
}) satisfies z.ZodType<Body<'issues/create-comment'>>;

export const commentRoutes: Routes = {
  'GET /repos/{owner}/{repo}/issues/{issue_number}/comments': withPull(
    ({ comments }, { query }) =>
      ok<Comment[]>(pageOf(comments, pageQuery.parse(query))),
  ),
  'POST /repos/{owner}/{repo}/issues/{issue_number}/comments': withPull(
    ({ comments }, { body }) => {
      const comment = { id: comments.length + 1, ...commentBody.parse(body) };
      comments.push(comment);
      return created<Comment>(comment);
    },
  ),
};
