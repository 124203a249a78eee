import { ErrorPanel } from '@backstage/core-components';
import { Button, Container, Flex } from '@backstage/ui';
import { storedUser } from './storedUser';

export function SignInFailed({ error }: { error?: Error }) {
  const startOver = () => {
    storedUser.forget();
    window.location.reload();
  };
  return (
    <Container my="8">
      <Flex direction="column" gap="4" align="start">
        <ErrorPanel
          title="Sign-in failed"
          error={error ?? new Error('Unknown error')}
        />
        <Button onPress={startOver}>Choose another user</Button>
      </Flex>
    </Container>
  );
}
